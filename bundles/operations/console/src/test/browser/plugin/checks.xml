<scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="checks">
  <service><provide interface="io.gregor.api.shell.CommandProvider"/></service>
  <implementation class="plugin.Checks"/>
</scr:component>
